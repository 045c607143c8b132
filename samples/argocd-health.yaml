# Argo CD health check for HamstringPipeline resources. Merge it into the argocd-cm ConfigMap:
#   kubectl -n argocd patch configmap argocd-cm --patch-file argocd-health.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
  namespace: argocd
data:
  resource.customizations.health.hamstring.io_HamstringPipeline: |
    local conditions = {}
    if obj.status ~= nil and obj.status.conditions ~= nil then
      for _, condition in ipairs(obj.status.conditions) do
        conditions[condition.type] = condition
      end
    end
    local ready = conditions["Ready"]
    if ready == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "The operator has not applied this version yet"}
    end
    if ready.reason == "Suspended" then
      -- Argo CD's Suspended status would block later sync waves, and the commit that resumes the pipeline.
      return {status = "Healthy", message = ready.message}
    end
    local stalled = conditions["Stalled"]
    if stalled ~= nil and stalled.status == "True" then
      -- Ready can be True after a rollback, although the version in Git is not running.
      return {status = "Degraded", message = stalled.message}
    end
    if ready.status == "True" then
      -- A problem that does not stop a stage must not stop a sync.
      return {status = "Healthy", message = conditions["Healthy"].message}
    end
    local problem = conditions[ready.reason]
    if problem ~= nil and problem.status == "True" then
      return {status = "Degraded", message = ready.message}
    end
    return {status = "Progressing", message = ready.message}
