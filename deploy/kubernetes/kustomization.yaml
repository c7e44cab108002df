# Three nodes with a password: docs/kubernetes.md#without-helm
# This is no upgrade for separate controllers and workers, whose manifests are in the directories beside this one.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [quorate.yaml]
images:
  - {name: quorate, newName: quorate, newTag: local}
secretGenerator:
  - {name: quorate-auth, files: [password, secret], options: {disableNameSuffixHash: true}}
