import EngineAPI

/// A reference to a number in a bucket, as in `buckets_path` and `order`.
///
///     sales>total        price_stats.max        load[99.9]        types['hat']>_count
struct BucketPath {
  let text: String
  /// The names of aggregations, and the keys and metric names after them.
  private(set) var steps: [String] = []

  init(_ text: String) throws(SearchError) {
    self.text = text
    let elements = text.split(separator: ">").map { $0.trimmed }
    for (index, element) in elements.enumerated() {
      if let open = element.firstIndex(of: "[") {
        let key = element[open...].dropFirst().dropLast()
        guard open != element.startIndex, element.last == "]", !key.isEmpty else {
          throw .aggregation("Invalid path element [\(element)] in path [\(text)]")
        }
        steps += [String(element[..<open]), String(key)]
      } else if index == elements.count - 1, let dot = element.lastIndex(of: ".") {
        steps += [String(element[..<dot]), String(element[dot...].dropFirst())]
      } else {
        steps.append(element)
      }
    }
  }

  var first: String { steps.first ?? "" }

  /// The rest of the path, relative to the buckets of its first aggregation.
  var inner: BucketPath {
    var path = self
    path.steps = Array(steps.dropFirst())
    return path
  }

  /// - Parameter countsBuckets: whether a single-bucket aggregation evaluates to its document
  ///   count, as in an `order`.
  /// - Returns: nil if the bucket lacks the result, as the first one lacks a derivative.
  func value(in bucket: Bucket, countsBuckets: Bool = false) throws(SearchError) -> Double? {
    try value(steps[...], in: bucket, countsBuckets)
  }

  private func value(_ steps: ArraySlice<String>, in bucket: Bucket, _ countsBuckets: Bool)
    throws(SearchError) -> Double?
  {
    guard let name = steps.first else {
      if countsBuckets { return Double(bucket.count) }
      throw mismatch("Bucket", at: self.steps.last ?? "")
    }
    if name == "_count" || countsBuckets && name == "doc_count" { return Double(bucket.count) }
    if name == "_key" {
      guard let number = bucket.key?.number else { throw mismatch("String", at: name) }
      return number
    }
    guard let result = bucket.results.first(where: { $0.name == name }) else { return nil }
    let rest = steps.dropFirst()
    switch result.content {
    case .value(let value) where rest.isEmpty || rest == ["value"]: return value
    case .values(let values):
      if rest.count <= 1, let value = values(rest.first ?? "") { return value }
      guard rest.isEmpty else { break }
      throw mismatch(Self.className(result), at: name)
    case .bucket(let bucket): return try value(rest, in: bucket, countsBuckets)
    case .buckets(let buckets, _):
      if rest == ["_bucket_count"] { return Double(buckets.count) }
      guard let key = rest.first, key.count >= 2, key.hasPrefix("'"), key.hasSuffix("'") else {
        throw mismatch(rest.isEmpty ? Self.className(result) : "Object[]", at: name)
      }
      let wanted = key.dropFirst().dropLast()
      guard let bucket = buckets.first(where: { $0.name == wanted }) else { return nil }
      return try value(rest.dropFirst(), in: bucket, countsBuckets)
    case .other where rest.isEmpty: throw mismatch(Self.className(result), at: name)
    default: break
    }
    throw .illegalArgument("path not supported for [\(name)]: [\(rest.joined(separator: ", "))]")
  }

  private func mismatch(_ className: String, at name: String) -> SearchError {
    .illegalArgument(
      "buckets_path must reference either a number value or a single value numeric metric "
        + "aggregation, got: [\(className)] at aggregation [\(name)]")
  }

  /// The name of the result's class in Elasticsearch, which its errors show.
  private static func className(_ result: AggregationResult) -> String {
    ["sterms": "StringTerms", "lterms": "LongTerms", "dterms": "DoubleTerms"][result.type]
      ?? "Internal" + AggregationProfile.camelCase(result.type)
  }
}
