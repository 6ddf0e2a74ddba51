/// The column definitions of the system tables.
extension VirtualTables {
  struct Definition {
    typealias Columns = [(String, CQLType)]

    var keyspace: String
    var name: String
    /// The numbers of partition key columns and clustering columns, which come first in that order.
    var keyCounts: (partition: Int, clustering: Int)
    var columns: Columns

    init(
      _ keyspace: String, _ name: String, _ partition: Int, _ clustering: Int, _ columns: Columns
    ) {
      (self.keyspace, self.name, self.columns) = (keyspace, name, columns)
      keyCounts = (partition, clustering)
    }
  }

  private static let textMap = CQLType.map(key: .text, value: .text, isFrozen: true)
  private static let textList = CQLType.list(.text, isFrozen: true)
  private static let texts = CQLType.set(.text, isFrozen: false)

  /// The columns for the options of a table or view, sorted by name.
  static let optionColumns: Definition.Columns = [
    ("additional_write_policy", .text), ("bloom_filter_fp_chance", .double), ("caching", textMap),
    ("cdc", .boolean), ("comment", .text), ("compaction", textMap), ("compression", textMap),
    ("crc_check_chance", .double), ("dclocal_read_repair_chance", .double),
    ("default_time_to_live", .int),
    ("extensions", .map(key: .text, value: .blob, isFrozen: true)), ("gc_grace_seconds", .int),
    ("max_index_interval", .int), ("memtable_flush_period_in_ms", .int),
    ("min_index_interval", .int), ("read_repair", .text), ("read_repair_chance", .double),
    ("speculative_retry", .text),
  ]

  private static let columnColumns: Definition.Columns = [
    ("keyspace_name", .text), ("table_name", .text), ("column_name", .text),
    ("clustering_order", .text), ("column_name_bytes", .blob), ("kind", .text), ("position", .int),
    ("type", .text),
  ]

  static let definitions: [Definition] = system + schema + tracing + virtual + [history]

  /// It is last, because the position of a definition determines the table's ID.
  private static let history = Definition(
    "system", "compaction_history", 1, 0,
    [
      ("id", .uuid), ("bytes_in", .bigint), ("bytes_out", .bigint), ("columnfamily_name", .text),
      ("compacted_at", .timestamp), ("keyspace_name", .text),
      ("rows_merged", .map(key: .int, value: .bigint, isFrozen: false)),
    ])

  private static let system: [Definition] = [
    Definition(
      "system", "local", 1, 0,
      [
        ("key", .text), ("bootstrapped", .text), ("broadcast_address", .inet),
        ("broadcast_port", .int), ("cluster_name", .text), ("cql_version", .text),
        ("data_center", .text), ("gossip_generation", .int), ("host_id", .uuid),
        ("listen_address", .inet), ("listen_port", .int), ("native_protocol_version", .text),
        ("partitioner", .text), ("rack", .text), ("release_version", .text),
        ("rpc_address", .inet), ("rpc_port", .int), ("schema_version", .uuid), ("tokens", texts),
        ("truncated_at", .map(key: .uuid, value: .blob, isFrozen: false)),
      ]),
    Definition(
      "system", "peers", 1, 0,
      [
        ("peer", .inet), ("data_center", .text), ("host_id", .uuid), ("preferred_ip", .inet),
        ("rack", .text), ("release_version", .text), ("rpc_address", .inet),
        ("schema_version", .uuid), ("tokens", texts),
      ]),
    Definition(
      "system", "peers_v2", 1, 1,
      [
        ("peer", .inet), ("peer_port", .int), ("data_center", .text), ("host_id", .uuid),
        ("native_address", .inet), ("native_port", .int), ("preferred_ip", .inet),
        ("preferred_port", .int), ("rack", .text), ("release_version", .text),
        ("schema_version", .uuid), ("tokens", texts),
      ]),
    Definition(
      "system", "size_estimates", 1, 3,
      [
        ("keyspace_name", .text), ("table_name", .text), ("range_start", .text),
        ("range_end", .text), ("mean_partition_size", .bigint), ("partitions_count", .bigint),
      ]),
  ]

  private static let schema: [Definition] = [
    Definition(
      "system_schema", "keyspaces", 1, 0,
      [("keyspace_name", .text), ("durable_writes", .boolean), ("replication", textMap)]),
    Definition(
      "system_schema", "tables", 1, 1,
      [("keyspace_name", .text), ("table_name", .text), ("flags", texts.frozen), ("id", .uuid)]
        + optionColumns),
    Definition("system_schema", "columns", 1, 2, columnColumns),
    Definition(
      "system_schema", "types", 1, 1,
      [
        ("keyspace_name", .text), ("type_name", .text), ("field_names", textList),
        ("field_types", textList),
      ]),
    Definition(
      "system_schema", "indexes", 1, 2,
      [
        ("keyspace_name", .text), ("table_name", .text), ("index_name", .text), ("kind", .text),
        ("options", textMap),
      ]),
    Definition(
      "system_schema", "views", 1, 1,
      [
        ("keyspace_name", .text), ("view_name", .text), ("base_table_id", .uuid),
        ("base_table_name", .text), ("id", .uuid), ("include_all_columns", .boolean),
        ("where_clause", .text),
      ] + optionColumns),
    Definition(
      "system_schema", "dropped_columns", 1, 2,
      [
        ("keyspace_name", .text), ("table_name", .text), ("column_name", .text),
        ("dropped_time", .timestamp), ("kind", .text), ("type", .text),
      ]),
    Definition(
      "system_schema", "triggers", 1, 2,
      [
        ("keyspace_name", .text), ("table_name", .text), ("trigger_name", .text),
        ("options", textMap),
      ]),
    Definition(
      "system_schema", "functions", 1, 2,
      [
        ("keyspace_name", .text), ("function_name", .text), ("argument_types", textList),
        ("argument_names", textList), ("body", .text), ("called_on_null_input", .boolean),
        ("language", .text), ("return_type", .text),
      ]),
    Definition(
      "system_schema", "aggregates", 1, 2,
      [
        ("keyspace_name", .text), ("aggregate_name", .text), ("argument_types", textList),
        ("final_func", .text), ("initcond", .text), ("return_type", .text), ("state_func", .text),
        ("state_type", .text),
      ]),
  ]

  private static let tracing: [Definition] = [
    Definition(
      "system_traces", "sessions", 1, 0,
      [
        ("session_id", .uuid), ("client", .inet), ("command", .text), ("coordinator", .inet),
        ("coordinator_port", .int), ("duration", .int),
        ("parameters", .map(key: .text, value: .text, isFrozen: false)), ("request", .text),
        ("started_at", .timestamp),
      ]),
    Definition(
      "system_traces", "events", 1, 1,
      [
        ("session_id", .uuid), ("event_id", .timeuuid), ("activity", .text), ("source", .inet),
        ("source_elapsed", .int), ("source_port", .int), ("thread", .text),
      ]),
  ]

  private static let virtual: [Definition] = [
    Definition("system_views", "settings", 1, 0, [("name", .text), ("value", .text)]),
    Definition("system_virtual_schema", "keyspaces", 1, 0, [("keyspace_name", .text)]),
    Definition(
      "system_virtual_schema", "tables", 1, 1,
      [("keyspace_name", .text), ("table_name", .text), ("comment", .text)]),
    Definition("system_virtual_schema", "columns", 1, 2, columnColumns),
  ]
}
