/// The table options that a `WITH` clause sets.
struct TableProperties: Equatable, Sendable {
  var defaultTimeToLiveSeconds: Int32 = 0
  var graceSeconds: Int32 = 864_000
  var comment = ""
  /// The remaining options, each with its value as CQL text. They are stored and displayed;
  /// `compaction` and `bloom_filter_fp_chance` also affect how SSTables are written.
  var otherOptions: [Property.Entry] = Self.defaults

  /// The default options that DESCRIBE shows for a new table, sorted by name.
  static let defaults: [Property.Entry] = [
    .init(key: "additional_write_policy", value: "'99p'"),
    .init(key: "bloom_filter_fp_chance", value: "0.01"),
    .init(key: "caching", value: "{'keys': 'ALL', 'rows_per_partition': 'NONE'}"),
    .init(key: "cdc", value: "false"),
    .init(
      key: "compaction",
      value: "{'class': 'org.apache.cassandra.db.compaction.SizeTieredCompactionStrategy', "
        + "'max_threshold': '32', 'min_threshold': '4'}"),
    .init(
      key: "compression",
      value: "{'chunk_length_in_kb': '16', "
        + "'class': 'org.apache.cassandra.io.compress.LZ4Compressor'}"),
    .init(key: "crc_check_chance", value: "1.0"),
    .init(key: "extensions", value: "{}"),
    .init(key: "max_index_interval", value: "2048"),
    .init(key: "memtable_flush_period_in_ms", value: "0"),
    .init(key: "min_index_interval", value: "128"),
    .init(key: "read_repair", value: "'BLOCKING'"),
    .init(key: "speculative_retry", value: "'99p'"),
  ]

  /// Options of Cassandra 4.1 and 5.0. A table has them only if they were given.
  static let newerOptionNames = ["allow_auto_snapshot", "incremental_backups", "memtable"]

  /// Loupe's own option, which lets a few writes fill a memtable.
  static let memtableRowsName = "loupe_memtable_rows"
  static let memtableRowCounts: ClosedRange<Int32> = 0...1000

  /// The number of rows at which the memtable is flushed; nil if only its size decides.
  var memtableRowCountMax: Int? {
    self[Self.memtableRowsName].flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
  }

  private static let compactStorage = "compact storage"

  /// Whether the table was created `WITH COMPACT STORAGE`. DESCRIBE shows this and the columns
  /// cannot change, but the storage format is the same as for other tables.
  var isCompact: Bool {
    get { otherOptions.contains { $0.key == Self.compactStorage } }
    set {
      otherOptions.removeAll { $0.key == Self.compactStorage }
      if newValue { otherOptions.append(.init(key: Self.compactStorage, value: "true")) }
    }
  }

  subscript(name: String) -> String? {
    get { otherOptions.first { $0.key == name }?.value }
    set {
      guard let newValue else { return }
      if let index = otherOptions.firstIndex(where: { $0.key == name }) {
        otherOptions[index].value = newValue
      } else {
        otherOptions.append(.init(key: name, value: newValue))
      }
    }
  }

  /// All options sorted by name, each with its value as CQL text.
  var sorted: [Property.Entry] {
    var entries = otherOptions.filter {
      $0.key != Self.compactStorage && ($0.key != "cdc" || $0.value != "false")
    }
    entries.append(.init(key: "comment", value: CQLType.text.literal(Array(comment.utf8))))
    entries.append(.init(key: "default_time_to_live", value: "\(defaultTimeToLiveSeconds)"))
    entries.append(.init(key: "gc_grace_seconds", value: "\(graceSeconds)"))
    return entries.sorted { $0.key < $1.key }
  }
}
