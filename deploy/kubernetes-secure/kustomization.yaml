apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The older names of these fields, which the kubectl of Debian 12 needs.
bases: [../kubernetes]
patchesStrategicMerge: [tls.yaml]
