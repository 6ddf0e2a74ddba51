import EngineAPI

/// The result of an aggregation. Bucket ordering and pipelines read it before it becomes JSON.
struct AggregationResult {
  enum Content {
    /// A result that a bucket path cannot refer to.
    case other
    /// One number, which is not finite if there were no values.
    case value(Double)
    /// Numbers by name; nil for an unknown name.
    case values((String) -> Double?)
    case bucket(Bucket)
    case buckets([Bucket], isKeyed: Bool)
  }

  var name = ""
  var meta: JSON?
  /// The prefix for `typed_keys`.
  let type: String
  /// The members of the response that come before the buckets.
  var members: [JSON.Member]
  /// The members of the response that come after the buckets.
  var trailingMembers: [JSON.Member] = []
  let content: Content

  init(_ type: String, _ members: [JSON.Member], _ content: Content = .other) {
    (self.type, self.members, self.content) = (type, members, content)
  }

  /// A single-value metric.
  init(_ type: String, value: Double, _ format: ValueFormat) {
    self.init(type, format.members("value", value), .value(value))
  }

  /// A single-value metric that is an integer.
  init(_ type: String, count: Int) {
    self.init(type, [.init("value", .int(count))], .value(Double(count)))
  }

  func member(hasTypedNames: Bool) -> JSON.Member {
    var all = (meta.map { [JSON.Member("meta", $0)] } ?? []) + members
    switch content {
    case .other, .value, .values: break
    case .bucket(let bucket): all += bucket.json(hasTypedNames: hasTypedNames).members
    case .buckets(let buckets, let isKeyed):
      let list = buckets.map { JSON.Member($0.name, $0.json(hasTypedNames: hasTypedNames)) }
      all.append(.init("buckets", isKeyed ? .object(list) : .array(list.map(\.value))))
    }
    return .init(hasTypedNames ? type + "#" + name : name, .object(all + trailingMembers))
  }
}

/// A group of documents, and the results of the sub-aggregations over them.
struct Bucket {
  var key: BucketKey?
  /// The key as a string, which keyed responses and `max_bucket` show.
  var name = ""
  /// The members of the response that come before `doc_count`.
  var members: [JSON.Member] = []
  /// The members of the response that come after `doc_count`.
  var statistics: [JSON.Member] = []
  var count: Int
  /// The bucket's documents; empty if no sub-aggregation needs them.
  var documents: [FoundDocuments] = []
  var results: [AggregationResult] = []

  init(_ key: BucketKey, count: Int) { (self.key, self.count) = (key, count) }

  init(_ key: BucketKey? = nil, documents: [FoundDocuments]) {
    (self.key, count, self.documents) = (key, documents.documentCount, documents)
  }

  /// A bucket whose key is a string.
  /// - Parameter showsKey: false in a keyed response.
  init(name: String, showsKey: Bool = true, documents: [FoundDocuments]) {
    self.init(.term(Array(name.utf8)), documents: documents)
    self.name = name
    if showsKey { members = [.init("key", .string(name))] }
  }

  /// Sets ``name`` and ``members`` from the key.
  /// - Parameter isTextFirst: histograms show `key_as_string` before `key`.
  mutating func label(_ format: ValueFormat, isTextFirst: Bool = false) {
    guard let key else { return }
    name = format.text(key)
    members = [.init("key", key.json(format))]
    if case .term = key { return }
    if !format.isRaw {
      members.insert(.init("key_as_string", .string(name)), at: isTextFirst ? 0 : 1)
    }
  }

  fileprivate func json(hasTypedNames: Bool) -> JSON {
    .object(
      members + [.init("doc_count", .int(count))] + statistics
        + results.map { $0.member(hasTypedNames: hasTypedNames) })
  }
}
