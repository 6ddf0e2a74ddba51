import EngineAPI

/// Converts between measurements and the buckets in which MongoDB stores a time series.
///
///     {_id, control: {version: 1, min: {…}, max: {…}}, meta, data: {field: {"0": …, "1": …}}}
///
/// Loupe stores measurements. `system.buckets.NAME` exists so that `mongodump` can read it and
/// `mongorestore` can insert into it. Version 2 of a bucket has a ``BSONColumn`` for each field.
struct TimeSeriesBuckets {
  static let prefix = "system.buckets."
  private static let countMax = 1000
  private static let sizeBytesMax = 125 << 10

  let collection: Collection
  let timeField: String
  private let metaField: String?
  private let roundingSeconds: Int
  private let spanSeconds: Int

  /// nil unless the namespace names the buckets of an existing time series.
  init?(_ namespace: Namespace, _ catalog: Catalog) {
    guard namespace.collection.hasPrefix(Self.prefix) else { return nil }
    let name = String(namespace.collection.dropFirst(Self.prefix.count))
    guard
      let collection = catalog.collection(
        Namespace(database: namespace.database, collection: name)),
      let series = collection.timeSeries, let timeField = series["timeField"]?.text
    else { return nil }
    (self.collection, self.timeField) = (collection, timeField)
    metaField = series["metaField"]?.text
    let (rounding, span) =
      switch series["granularity"]?.text {
      case "minutes": (3600, 86400)
      case "hours": (86400, 30 * 86400)
      default: (60, 3600)
      }
    roundingSeconds = min(max(1, series["bucketRoundingSeconds"]?.integer ?? rounding), 1 << 32)
    spanSeconds = min(series["bucketMaxSpanSeconds"]?.integer ?? span, 1 << 32)
  }

  // MARK: - Unpacking

  func measurements(in bucket: BSONDocument, _ context: CommandContext) throws(EngineError)
    -> [BSONDocument]
  {
    guard let data = bucket["data"]?.document, let times = data[timeField] else {
      throw .server(.badValue, "a time series bucket needs the field 'data.\(timeField)'")
    }
    let meta = metaField.flatMap { name in bucket["meta"].map { [(name, $0)] } } ?? []
    var rows = try cells(in: times, context).mapValues { [(timeField, $0)] + meta }
    for (name, column) in data where name != timeField {
      for (row, value) in try cells(in: column, context) { rows[row]?.append((name, value)) }
    }
    return rows.sorted { $0.key < $1.key }.map { row, fields in
      guard case .objectID(var id)? = bucket["_id"], !fields.contains(where: { $0.0 == "_id" })
      else { return BSONDocument(fields) }
      // Each restore must give a measurement the same `_id`, so that a repeated restore is
      // detected.
      id.high ^= UInt64(UInt32(truncatingIfNeeded: row))
      return BSONDocument([("_id", .objectID(id))] + fields)
    }
  }

  /// The values of a column by their rows.
  private func cells(in column: BSONValue, _ context: CommandContext) throws(EngineError)
    -> [Int: BSONValue]
  {
    var cells: [Int: BSONValue] = [:]
    if case .binary(let bytes, 7) = column {
      for (row, value) in try BSONColumn.values(in: bytes, context).enumerated() {
        cells[row] = value
      }
      return cells
    }
    guard let document = column.document else { throw BSONColumn.corruptionError }
    for (name, value) in document {
      guard let row = Int(name) else { throw BSONColumn.corruptionError }
      cells[row] = value
    }
    return cells
  }

  // MARK: - Packing

  /// A bucket that is being filled.
  private struct Bucket {
    let meta: BSONValue?
    let startMilliseconds: Int64
    let range = ValueRange([:])
    var rows: [BSONDocument] = []
    var sizeBytes = 0
  }

  /// All measurements in uncompressed buckets.
  var documents: [BSONDocument] {
    var (buckets, open, next) = ([Bucket](), [[UInt8]: Int](), 0)
    while let (record, start) = collection.records.next(from: next) {
      next = record + 1
      let measurement = BSONDocument(copying: start)
      guard case .date(let time)? = measurement[timeField] else { continue }
      let meta = metaField.flatMap { measurement[$0] }
      let row = metaField.map(measurement.removing) ?? measurement
      let key = meta.map { BSONDocument([("", $0)]).bytes } ?? []
      if let position = open[Array(key)], add(row, at: time, to: &buckets[position]) { continue }
      let step = Int64(roundingSeconds) * 1000
      var bucket = Bucket(meta: meta, startMilliseconds: time &- (time % step + step) % step)
      _ = add(row, at: time, to: &bucket)
      open[Array(key)] = buckets.count
      buckets.append(bucket)
    }
    return buckets.enumerated().map { document(of: $1, number: $0) }
  }

  /// - Returns: false if the measurement needs another bucket.
  private func add(_ row: BSONDocument, at time: Int64, to bucket: inout Bucket) -> Bool {
    let fits =
      bucket.rows.count < Self.countMax && bucket.sizeBytes + row.sizeBytes <= Self.sizeBytesMax
      && time >= bucket.startMilliseconds
      && (time &- bucket.startMilliseconds) / 1000 < spanSeconds
    guard bucket.rows.isEmpty || fits && bucket.range.accepts(.document(row)) else { return false }
    bucket.range.add(.document(row), collection.collation)
    bucket.rows.append(row)
    bucket.sizeBytes += row.sizeBytes
    return true
  }

  private func document(of bucket: Bucket, number: Int) -> BSONDocument {
    let least = (bucket.range.bound(isLeast: true).document ?? [:]).setting(
      timeField, .date(bucket.startMilliseconds))
    // MongoDB bounds a query's time range by the first four bytes of `_id`.
    let seconds = UInt64(UInt32(truncatingIfNeeded: bucket.startMilliseconds / 1000))
    let unique = collection.uuid.prefix(4).reduce(0) { $0 << 8 | UInt64($1) }
    let id = ObjectID(high: seconds << 32 | unique, low: UInt32(truncatingIfNeeded: number))
    var document: BSONDocument = [
      "_id": .objectID(id),
      "control": [
        "version": 1, "min": .document(least), "max": bucket.range.bound(isLeast: false),
      ],
    ]
    if let meta = bucket.meta { document.append("meta", meta) }
    var columns: [String: [(String, BSONValue)]] = [:]
    for (position, row) in bucket.rows.enumerated() {
      for (name, value) in row { columns[name, default: []].append((String(position), value)) }
    }
    let data = least.names.map { ($0, BSONValue.document(BSONDocument(columns[$0] ?? []))) }
    document.append("data", .document(BSONDocument(data)))
    return document
  }
}
