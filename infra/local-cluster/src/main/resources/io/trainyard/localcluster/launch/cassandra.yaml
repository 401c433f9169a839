# Generated at each start of the local cluster.
cluster_name: ${cluster}
num_tokens: 1
initial_token: "${token}"
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
# With it, a node that is asked for its own copy of a row could return that of a faster node. Looking
# for damaged copies would then miss some.
dynamic_snitch: false
listen_address: ${host}
rpc_address: ${host}
storage_port: ${storagePort}
native_transport_port: ${nativePort}
authenticator:
  class_name: io.trainyard.cassandra.PasswordFileAuthenticator
# Each node also connects to itself, so this is needed even without others.
server_encryption_options:
  internode_encryption: all
  require_client_auth: true
  store_type: PKCS12
  keystore: "${keyStore}"
  keystore_password: "${password}"
  truststore: "${trustStore}"
  truststore_password: "${password}"
start_native_transport: true
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
auto_bootstrap: false

data_file_directories:
  - "${data}/data"
commitlog_directory: "${data}/commitlog"
saved_caches_directory: "${data}/saved_caches"
hints_directory: "${data}/hints"
cdc_raw_directory: "${data}/cdc_raw"

# A write counts only when it is on disk: docs/decisions/0012-commit-log.md.
commitlog_sync: batch
# A mutation can be at most half a segment.
commitlog_segment_size: 32MiB
commitlog_total_space: 256MiB
disk_access_mode: standard
# Each thread that has written keeps a reference to the partition, even after its flush. On the heap,
# that holds tens of MB of a large blob for each thread; native memory is freed at the flush anyway.
memtable_allocation_type: offheap_objects
memtable_heap_space: 32MiB
memtable_offheap_space: 96MiB
file_cache_size: 32MiB
networking_cache_size: 32MiB
key_cache_size: 8MiB
counter_cache_size: 0MiB
concurrent_reads: 8
# Each write waits for the disk in a thread.
concurrent_writes: 32
concurrent_compactors: 1
native_transport_max_threads: 32
native_transport_max_frame_size: 16MiB
# Without these two settings, a node with 400 MB of heap refuses messages above 10 MB.
native_transport_max_request_data_in_flight: 64MiB
native_transport_max_request_data_in_flight_per_ip: 64MiB
auto_snapshot: false
hinted_handoff_enabled: true
# These limits make a query that reads too much fail, instead of the whole node.
read_thresholds_enabled: true
local_read_size_fail_threshold: 48MiB
coordinator_read_size_fail_threshold: 48MiB
write_request_timeout: 2000ms
read_request_timeout: 5000ms
