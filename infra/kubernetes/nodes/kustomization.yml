apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [master.yml, worker.yml, network-policy.yml]
configMapGenerator:
  - name: settings
    envs: [settings.env]
images:
  # The image that you have built and pushed.
  - name: trainyard/node
    newName: registry.example/trainyard/node
    newTag: 0.8.0
