import EngineAPI
import RegularExpressions

/// Runs a search over some indices.
///
///     query ─► matches of each segment ─┬─► first hits in order ─► rescore ─► collapse ─► shown
///                                       └─► aggregations
final class SearchRunner {
  let request: SearchRequest
  let context: SearchContext
  let targets: [SearchTarget]
  private let keys: [SortKey]
  private let sorters: [[SortReader]]
  private let after: [[SortValue]]?

  /// What queries find in segments, for aggregations; see ``matches(of:in:)``.
  var known: [KnownMatches.Key: KnownMatches] = [:]
  private(set) var totalCount = 0
  private(set) var maximumScore: Float?

  /// - Parameter views: the segments of each index; nil for those of now.
  init(
    _ request: SearchRequest, _ indices: [ResolvedIndex], _ context: SearchContext,
    views: [[SegmentReader]]? = nil
  ) throws(SearchFault) {
    self.request = request
    self.context = context
    var targets: [SearchTarget] = []
    let boosts = try Self.boosts(request.body["indices_boost"], indices, context.catalog)
    for (number, resolved) in indices.enumerated() {
      var (index, readers) = (resolved.index, views?[number] ?? resolved.index.readers)
      try request.check(index.settings, context: context)
      if let computed = try RuntimeFields(index, request.body["runtime_mappings"], context) {
        (index, readers) = try computed.view(of: index, readers)
      }
      let compiler = QueryCompiler(index, readers, context)
      var plan = try compiler.compile(request.query)
      if let filter = resolved.filter {
        let before = QueryCompiler(index, readers, context)
        plan = .bool(.init(must: [plan], filter: [try before.compile(filter)]))
      }
      targets.append(
        SearchTarget(
          index: index, readers: readers, compiler: compiler, plan: plan, boost: boosts[number]))
    }
    if indices.isEmpty { try Self.checkAlone(request, context) }
    self.targets = targets
    let keys =
      try request.body["sort"].map { (json) throws(SearchFault) in
        try SortKey.keys(json, context)
      } ?? []
    // By the score alone is what happens anyway.
    self.keys = keys.count == 1 && keys[0].isScore && keys[0].isDescending ? [] : keys
    guard self.keys.isEmpty || request.body["rescore"] == nil else {
      throw .illegalArgument("Cannot use [sort] option in conjunction with [rescore].")
    }
    let own = self.keys
    sorters = try targets.map { (target) throws(SearchFault) in
      try own.map { (key) throws(SearchFault) in try SortReader(key, target.index) }
    }
    let sorters = self.sorters
    after = try request.body["search_after"].map { (json) throws(SearchFault) in
      guard json.list.count == own.count else {
        throw .illegalArgument(
          "search_after has \(json.list.count) value(s) but sort has \(own.count).")
      }
      if request.body["collapse"] != nil,
        own.count != 1 || request.body["collapse"]?["field"] == nil
      {
        throw .illegalArgument("cannot use `collapse` in conjunction with `search_after`")
      }
      return try sorters.map { (readers) throws(SearchFault) in
        try zip(readers, json.list).map { (pair) throws(SearchFault) in
          try pair.0.value(after: pair.1)
        }
      }
    }
    if request.body["collapse"] != nil, after != nil {
      throw .illegalArgument("cannot use `collapse` in conjunction with `search_after`")
    }
  }

  /// A request is looked through even if there is nothing to look into.
  private static func checkAlone(_ request: SearchRequest, _ context: SearchContext)
    throws(SearchFault)
  {
    let empty = try SearchIndex(
      name: "_na_", uuid: "_na_", creationMilliseconds: 0, settings: IndexSettings(),
      mapping: try Mapping(), aliases: [:])
    try request.check(empty.settings, context: context)
    _ = try QueryCompiler(empty, [], context).compile(request.query)
  }

  /// The first pattern that fits an index counts.
  private static func boosts(_ json: JSON?, _ indices: [ResolvedIndex], _ catalog: Catalog)
    throws(SearchFault) -> [Float]
  {
    let rules = (json?.list ?? []).flatMap(\.members)
    return indices.map { resolved in
      let rule = rules.first { rule in
        let glob = Glob(rule.name)
        return glob.matches(resolved.index.name)
          || resolved.index.aliases.keys.contains(where: glob.matches)
      }
      return Float(rule?.value.double ?? 1)
    }
  }

  /// Where hits have scores of their own, the first one has the greatest.
  func setMaximumScore(_ score: Float?) { maximumScore = score }

  private func isBefore(_ a: Hit, _ b: Hit) -> Bool { Self.isBefore(a, b, by: keys) }

  static func isBefore(_ a: Hit, _ b: Hit, by keys: [SortKey]) -> Bool {
    for (index, key) in keys.enumerated() {
      if let order = a.sort[index].precedes(b.sort[index], isDescending: key.isDescending) {
        return order
      }
    }
    if keys.isEmpty, a.score != b.score { return a.score > b.score }
    return (a.target, a.reader, a.document) < (b.target, b.reader, b.document)
  }

  /// Whether a hit comes behind the place that `search_after` names.
  private func isAfter(_ values: [SortValue], _ target: Int) -> Bool {
    guard let after else { return true }
    for (index, key) in keys.enumerated() {
      if let order = after[target][index].precedes(values[index], isDescending: key.isDescending) {
        return order
      }
    }
    return false
  }

  // Running.

  /// - Returns: the first hits, in order, and all documents for aggregations.
  func run(countMax: Int) throws(SearchFault) -> (hits: [Hit], found: [FoundDocuments]) {
    let windows = request.body["rescore"]?.list.compactMap { $0["window_size"]?.int ?? 10 } ?? []
    let collapses = request.body["collapse"] != nil
    var top = TopHits(collapses ? .max : max(countMax, windows.max() ?? 0), isBefore: isBefore)
    var found: [FoundDocuments] = []
    let least = request.body["min_score"]?.double.map { Float($0) }
    for (number, target) in targets.enumerated() {
      let after = try request.body["post_filter"].map { (json) throws(SearchFault) in
        try target.compiler.compile(json)
      }
      for (place, reader) in target.readers.enumerated() {
        var runner = PlanRunner(reader: reader, budget: context.budget)
        runner.needsScores = countMax > 0 || least != nil || !windows.isEmpty
        var matches = try runner.roots(target.plan)
        if let least { matches = matches.filter { (matches.score(of: $0) ?? 0) >= least } }
        if let slice = request.body["slice"] { matches = Self.sliced(matches, reader, slice) }
        if request.aggregations != nil {
          found.append(
            FoundDocuments(
              target: number, reader: reader, index: target.index, documents: matches.documents))
        }
        if let after { matches = matches.intersection(try runner.run(after), addsScores: false) }
        totalCount += matches.count
        if countMax > 0 || !windows.isEmpty || collapses {
          try add(matches, number, place, to: &top)
        }
      }
    }
    var hits = top.sorted
    for rescore in request.body["rescore"]?.list ?? [] { try self.rescore(&hits, rescore) }
    if collapses { hits = try collapsed(hits) }
    return (hits, found)
  }

  private func add(_ matches: Matches, _ target: Int, _ reader: Int, to top: inout TopHits)
    throws(SearchFault)
  {
    let boost = targets[target].boost
    let segment = targets[target].readers[reader].segment
    if keys.isEmpty, let best = matches.maximumScore {
      maximumScore = max(maximumScore ?? best * boost, best * boost)
    }
    // Later ones with the same score as the last stand behind it.
    var scoreToBeat = keys.isEmpty ? top.scoreToBeat : nil
    for place in 0..<matches.count {
      // Where all have the same score the first ones are the hits.
      if let scoreToBeat, matches.scores.isEmpty, matches.sameScore * boost <= scoreToBeat { break }
      let score = matches.score(at: place) * boost
      if let scoreToBeat, score <= scoreToBeat { continue }
      var hit = Hit(
        target: target, reader: reader, document: matches.documents[place], score: score)
      if !keys.isEmpty {
        for sorter in sorters[target] {
          hit.sort.append(try sorter.value(segment, hit.document, score: score))
        }
        guard isAfter(hit.sort, target) else { continue }
      }
      top.add(hit)
      if keys.isEmpty { scoreToBeat = top.scoreToBeat }
    }
  }

  private static func sliced(_ matches: Matches, _ reader: SegmentReader, _ slice: JSON) -> Matches
  {
    guard let id = slice["id"]?.int, let count = slice["max"]?.int, count > 1 else {
      return matches
    }
    return matches.filter { document in
      let name = reader.segment.stored[Int(document)]?.id ?? ""
      return Int(StableHash.hash(name) % UInt64(count)) == id
    }
  }

  /// Looks at the first hits more closely.
  private func rescore(_ hits: inout [Hit], _ json: JSON) throws(SearchFault) {
    let options = json["query"] ?? .object([])
    guard let query = options["rescore_query"] else {
      throw .parsing("Required [rescore_query]")
    }
    let window = json["window_size"]?.int ?? 10
    let (old, new) = (
      Float(options["query_weight"]?.double ?? 1),
      Float(options["rescore_query_weight"]?.double ?? 1)
    )
    var cache: [Int: Matches] = [:]
    for index in hits.indices.prefix(window) {
      let hit = hits[index]
      let target = targets[hit.target]
      let key = hit.target << 20 | hit.reader
      if cache[key] == nil {
        let plan = try target.compiler.compile(query)
        cache[key] = try PlanRunner(
          reader: target.readers[hit.reader], budget: context.budget
        ).run(plan)
      }
      let second = cache[key]?.score(of: hit.document).map { $0 * new }
      let first = hit.score * old
      guard let second else {
        hits[index].score = first
        continue
      }
      switch options["score_mode"]?.text ?? "total" {
      case "multiply": hits[index].score = first * second
      case "avg": hits[index].score = (first + second) / 2
      case "max": hits[index].score = max(first, second)
      case "min": hits[index].score = min(first, second)
      default: hits[index].score = first + second
      }
    }
    let count = min(window, hits.count)
    hits[..<count].sort(by: isBefore)
    maximumScore = hits.first?.score
  }

  // One hit for each value of a field.

  func groupValue(_ hit: Hit, _ name: String) -> JSON {
    let segment = targets[hit.target].readers[hit.reader].segment
    return DocumentValues.values(name, segment, hit.document).first ?? .null
  }

  private func collapsed(_ hits: [Hit]) throws(SearchFault) -> [Hit] {
    guard let name = request.body["collapse"]?["field"]?.text else {
      throw .illegalArgument("no field for collapse")
    }
    for target in targets {
      guard let field = target.index.mapping.field(name) else {
        throw .illegalArgument("no mapping found for `\(name)` in order to collapse on")
      }
      guard field.type.isKeyword || field.type.isNumeric else {
        throw .illegalArgument(
          "unknown type for collapse field `\(name)`, only keywords and numbers are accepted")
      }
    }
    var seen: Set<String> = []
    return hits.filter { seen.insert(groupValue($0, name).serialized()).inserted }
  }
}
