#!/bin/sh
# Actions in the simulation up to 1.000 s
# To start the cluster, run: sudo systemctl start quorum-infra1 quorum-infra2 quorum-infra3
# Clients run in the background so that later actions don't wait for them.

# 0.000 s: Messages from infra1 to infra2 are blocked
# This action has no equivalent command on a real cluster.

# 0.000 s: Messages to or from infra2 are blocked, for 1.5 s
# This action has no equivalent command on a real cluster.

# 0.000 s: 0.25 % of messages from infra1 are duplicated
# This action has no equivalent command on a real cluster.

# 0.000 s: Messages from infra1 to infra2 take 5 µs
# This action has no equivalent command on a real cluster.

# 0.000 s: All links are reset to their initial settings
# This action has no equivalent command on a real cluster.

# 0.000 s: infra1's election timer is forced to expire
# This action has no equivalent command on a real cluster.

# 0.000 s: Scheduled for 2.000 s: infra1 crashes
(
sleep 2
sudo systemctl kill --signal=KILL quorum-infra1
) &

# 1.000 s
sleep 1
sudo systemctl kill --signal=KILL quorum-infra3

# 1.000 s: infra3's disk is wiped: its persistent state is lost
sudo rm -rf /var/lib/quorum-infra3/member

wait
