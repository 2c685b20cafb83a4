#!/bin/sh
# Actions in the simulation up to 1.000 s
# To start the cluster, run: docker compose up --detach
# Clients run in the background so that later actions don't wait for them.
in_network_of() {
  pid=$(docker inspect --format '{{.State.Pid}}' "quorum-$1-1") && shift && sudo nsenter --net --target "$pid" "$@"
}
block() { in_network_of "$2" iptables --append INPUT --source "$1" --jump DROP; }
unblock() { in_network_of "$2" iptables --delete INPUT --source "$1" --jump DROP; }

# 0.000 s: Messages from infra1 to infra2 are blocked
block 172.30.0.11 infra2

# 0.000 s: Messages to or from infra2 are blocked, for 1.5 s
block 172.30.0.12 infra1
block 172.30.0.12 infra3
block 172.30.0.13 infra2

# 0.000 s: 0.25 % of messages from infra1 are duplicated
in_network_of infra1 tc qdisc replace dev eth0 root netem delay 0us 0us duplicate 0.25%

# 0.000 s: Messages from infra1 to infra2 take 5 µs
# This action has no equivalent command on a real cluster.

# 0.000 s: All links are reset to their initial settings
unblock 172.30.0.11 infra2
in_network_of infra1 tc qdisc replace dev eth0 root netem delay 0us 0us
unblock 172.30.0.12 infra1
unblock 172.30.0.12 infra3
unblock 172.30.0.13 infra2

# 0.000 s: infra1's election timer is forced to expire
# This action has no equivalent command on a real cluster.

# 0.000 s: Scheduled for 2.000 s: infra1 crashes
(
sleep 2
docker compose kill infra1
) &

# 1.000 s
sleep 1
docker compose kill infra3

# 1.000 s: infra3's disk is wiped: its persistent state is lost
docker compose rm --force infra3 && docker compose create infra3

wait
