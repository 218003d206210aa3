#!/usr/bin/env bash
# PostgreSQL is configured to acknowledge a commit only once a synchronous standby has it, and that standby is down. A
# client with a statement_timeout of 1 s inserts a row. After 4 s, someone cancels the statement. What does the client
# see?
#
# Expected: An error after 1 s, or at least when it's canceled. The row isn't on two servers, so the commit can't
#           succeed.
# Observed: In PostgreSQL 15, the timeout doesn't end the wait. The cancel does, and the INSERT succeeds with a
#           warning. The row is visible to everyone.
# A client that cancels slow statements makes synchronous replication asynchronous, unless it treats that warning as an
# unknown outcome.
#
# Unpacks Debian 12's packages in a temporary folder; the libraries that they depend on must be installed.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq 'postgresql-15=15.*' 'postgresql-client-15=15.*' libpq5 2>/dev/null
for package in *.deb; do dpkg-deb --extract "$package" .; done

cat >experiment.sh <<'SH'
PATH=$PWD/usr/lib/postgresql/15/bin:$PATH
export LD_LIBRARY_PATH=$(echo "$PWD"/usr/lib/*-linux-gnu) PGHOST=$PWD PGUSER=postgres LC_ALL=C
postgres --version >&2
initdb --username postgres --no-sync data &>/dev/null
pg_ctl start --pgdata data --log log --options "-h '' -k $PWD -c synchronous_standby_names=away -c dynamic_shared_memory_type=mmap" >/dev/null
sql() { psql --no-psqlrc --tuples-only --no-align "$@" 2>&1; }
sql --quiet -c "SET synchronous_commit = local" -c "CREATE TABLE orders (id int)"

(PGOPTIONS="-c statement_timeout=1s" sql -c "INSERT INTO orders VALUES (1)" && echo "exit code 0") >client.txt &
sleep 4
echo "after 4 s the client waits for: $(sql -c "SELECT wait_event FROM pg_stat_activity WHERE query LIKE 'INSERT%'")"
echo "rows that others see: $(sql -c "SELECT count(*) FROM orders")"
sql -c "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'" >/dev/null
wait
grep -v DETAIL client.txt
echo "rows that others see: $(sql -c "SELECT count(*) FROM orders")"
SH

cat >expected.txt <<'TEXT'
after 4 s the client waits for: SyncRep
rows that others see: 0
WARNING:  canceling wait for synchronous replication due to user request
INSERT 0 1
exit code 0
rows that others see: 1
TEXT

# PostgreSQL refuses to run as root, so map to another user. Every process in these namespaces ends with the
# experiment.
timeout -s KILL 90 unshare --map-user=nobody --net --ipc --pid --kill-child bash -eu experiment.sh | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."
