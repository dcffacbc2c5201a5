#!/usr/bin/env bash
# Does what the manual's page tells an operator to do, while a client writes and checks: operator.sh RESTARTS
# It runs beside the control plane. /state/repo has the sources, and /state/page a script for each section of the page.
set -Eeuo pipefail
cd /state/repo
trap 'echo "failed: $BASH_COMMAND"; kubectl get pods,pdb -A -o wide; kubectl logs -l app=htkv --prefix --tail 10' ERR
failed=()

# No registry can be reached, so pushing copies the image to the machines.
docker() { if [[ $1 == push ]]; then /kit/cluster.sh load "$2"; else IN=$PWD /kit/cluster.sh on m4 docker "$@"; fi; }
follow() { source "/state/page/$1"; }
await() { for _ in {1..120}; do "$@" && return; sleep 1; done; false; }
# Applies a `diff` block of the page to the manifest that has its old lines.
edit() { old=$1 new=$2 perl -0pi -e 's/\Q$ENV{old}\E/$ENV{new}/' $(grep -lF -- "$1" k8s/*.yaml); }

# Runs a command beside a client. Only an unplanned event may fail its calls, and nothing may make a result wrong.
beside_client() {
  local kind=$1 log=/state/logs/client-$SECONDS.log client status=0
  shift
  node /kit/client.ts $SECONDS >"$log" 2>&1 &
  client=$!
  await grep -q started "$log"
  "$@" >>/state/logs/operator.log
  kill -TERM $client
  wait $client || status=$?
  echo "$SECONDS s, $*: $(tail -1 "$log")"
  [[ $status == 0 || ($status == 3 && $kind == unplanned) ]] || failed+=("$*")
}

build() {
  echo secret | tee master.key >.env
  follow 'Build the image'
  # The classic builder keeps the build stage as an untagged image.
  for id in $(docker images --quiet --filter dangling=true); do
    docker run --rm --pull never --entrypoint sh "$id" -c 'test ! -e /build/master.key -a ! -e /build/.env -a ! -e /build/.git'
  done
  await docker exec htkv htkvctl put --url http://127.0.0.1:8080 greeting hello
  docker exec htkv wget -qO- http://127.0.0.1:8080/health | grep -F "\"version\":\"${image##*:}\""
  docker cp htkv:/app /state/app
  docker stop htkv
  # An image that the manifests name and the machines lack would be pulled.
  for name in $(kubectl kustomize k8s | sed -n 's/^ *image: //p'); do docker image inspect "$name" >/dev/null; done
}

# All remaining pods are ready, so only the guard can tell that a member is absent.
refuse_drain() {
  kubectl scale statefulset htkv --replicas=4
  kubectl wait --for=delete pod/htkv-4 --timeout=5m
  kubectl wait --for=condition=Ready=false pod -l app=htkv-guard --timeout=1m
  kubectl wait --for=condition=Ready pod -l app=htkv --timeout=1m
  local output
  output=$(kubectl drain m1 m2 m3 --pod-selector app=htkv --delete-emptydir-data --timeout=3s 2>&1 || true)
  kubectl uncordon m1 m2 m3
  [[ $output == *'disruption budget'* && $output != *evicted* ]]
  kubectl apply -k k8s/
  rolled_out
}

upgrade() {
  docker tag "$image" "$image-next"
  docker push "$image-next"
  edit "newTag: ${image##*:}" "newTag: ${image##*:}-next"
  follow 'Upgrade or change a setting'
}

lose_machine() {
  /kit/cluster.sh power-off "$machine"
  kubectl wait --for=condition=Ready=Unknown node "$machine" --timeout=5m
  follow 'Replace a lost machine'
  /kit/cluster.sh power-on "$machine"
  kubectl uncordon "$machine"
  rolled_out
}

add_tier() {
  mkdir -p /state/minio/values
  MINIO_UPDATE=off MINIO_ROOT_USER=operator MINIO_ROOT_PASSWORD=operator-password minio server --address 10.200.0.1:9000 /state/minio >/state/logs/minio.log 2>&1 &
  printf '%s\n' S3_BUCKET=values S3_ENDPOINT=http://10.200.0.1:9000 AWS_ACCESS_KEY_ID=operator AWS_SECRET_ACCESS_KEY=operator-password DISK_MIGRATION_AGE_HOURS=0 >bucket.env
  follow 'Add the cold tier'
  await compgen -G '/state/minio/values/*/*'
}

try_on_one_machine() {
  kubectl delete -k k8s/ --wait=false
  kubectl create namespace trial
  kubectl label namespace trial pod-security.kubernetes.io/enforce=restricted
  kubectl config set-context --current --namespace trial
  kubectl cordon m2 m3
  source <(sed 's#-k k8s/#-k apps/htkv-server/deploy/kubernetes-trial/#' /state/page/Deploy)
  htkvctl put greeting hello
}

build >>/state/logs/operator.log
echo "$SECONDS s, the image is built"
follow Deploy >>/state/logs/operator.log
export HTKV_TOKEN
beside_client planned follow 'Scale up'
beside_client planned refuse_drain
beside_client planned follow 'Scale down'
beside_client planned upgrade
for ((round = 0; round < $1; round += 1)); do beside_client planned follow Restart; done
machine=m3 beside_client planned follow 'Drain a machine'
machine=m2 beside_client unplanned lose_machine
beside_client unplanned follow 'Change the passwords of the log'
{ follow 'Back up'; follow Restore; rolled_out; } >>/state/logs/operator.log
beside_client planned add_tier
try_on_one_machine >>/state/logs/operator.log
echo "$SECONDS s, the trial runs on one machine"
for name in "${failed[@]}"; do echo "FAILED: $name"; done
exit $((${#failed[@]} > 0))
