apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [controllers.yaml, workers.yaml]
images:
  - {name: quorate, newName: quorate, newTag: local}
