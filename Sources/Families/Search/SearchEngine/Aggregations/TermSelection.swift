import EngineAPI

/// The `include` and `exclude` options: lists of values, regular expressions, or a partition.
struct TermSelection {
  private typealias Test = (BucketKey) throws(SearchError) -> Bool

  private var include: Test?
  private var exclude: Test?

  /// - Parameter source: nil if the terms come from analyzed text.
  /// - Returns: nil if neither option is given.
  init?(_ options: Options, _ source: ValueSource?, _ name: String, _ context: SearchContext)
    throws(SearchError)
  {
    func test(_ json: JSON) throws(SearchError) -> Test {
      if case .array(let values) = json {
        let keys = Set(
          try values.map { (value) throws(SearchError) -> BucketKey in
            guard let source else { return .term(Array(value.javaText.utf8)) }
            return source.normalized(try source.key(of: value, now: context.now))
          })
        return { keys.contains($0) }
      }
      guard let text = json.stringValue else {
        throw options.owner.malformed("exclude", json, .texts)
      }
      guard source?.kind ?? .text == .text else {
        throw .illegalArgument(
          "Aggregation [\(name)] cannot support regular expression style include/exclude settings "
            + "as they can only be applied to string fields. Use an array of values for "
            + "include/exclude clauses")
      }
      let expression = try Pattern(term: text)
      return { (key) throws(SearchError) in
        guard case .term(let bytes) = key else { return false }
        return try expression.hasMatch(in: bytes, context.budget)
      }
    }
    let (included, excluded) = (options.json("include"), options.json("exclude"))
    guard included != nil || excluded != nil else { return nil }
    exclude = try excluded.map(test)
    guard let included, included.isObject else {
      include = try included.map(test)
      return
    }
    guard excluded == nil else {
      throw options.invalidValue(
        "exclude", "Cannot specify any excludes when using a partition-based include")
    }
    include = try Options.read(included, of: .object("include"), Self.partition)
  }

  private static func partition(_ options: Options) throws(SearchError) -> Test {
    func number(_ name: String) throws(SearchError) -> Int {
      guard let number = try options.int(name) else {
        throw options.invalidValue(name, "Missing [\(name)] parameter for partition-based include")
      }
      return number
    }
    let (partition, count) = (try number("partition"), try number("num_partitions"))
    guard partition >= 0, partition < count else {
      throw options.invalidValue(
        "partition", "Partition must be >=0 and < numPartition which is \(count)")
    }
    return { $0.partition(of: count) == partition }
  }

  func accepts(_ key: BucketKey) throws(SearchError) -> Bool {
    if try include?(key) == false { return false }
    return try exclude?(key) != true
  }
}
