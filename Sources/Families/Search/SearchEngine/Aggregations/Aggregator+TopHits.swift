import EngineAPI

/// Aggregations that return the top documents of a bucket.
extension Aggregator {
  /// The first documents in the order of `keys`, or by score if there are none.
  /// - Parameter tracksScores: whether scores are needed even if the order does not use them.
  private func hits(
    _ found: [FoundDocuments], by keys: [SortKey], countMax: Int, tracksScores: Bool = false
  ) throws(SearchError) -> (hits: [Hit], maximumScore: Float?) {
    var top = TopHits(countMax, by: keys)
    var best: Float?
    for part in found {
      let segment = part.reader.segment
      let readers = runner.targets[part.target].readers
      guard let reader = readers.firstIndex(where: { $0.segment === segment }) else { continue }
      let sorters = try keys.map { (key) throws(SearchError) in try SortReader(key, part.index) }
      let scores = try runner.matches(in: part)
      var matches = Matches(part.documents)
      if keys.isEmpty || tracksScores || sorters.contains(where: { $0.orderKey == nil }) {
        // A nested object inherits the score of its root document.
        matches = matches.mapScores { document, _ in
          scores.score(of: segment.roots[Int(document)]) ?? 0
        }
        if let own = matches.maximumScore { best = max(best ?? own, own) }
      }
      try HitCollector(target: part.target, sorters, context)
        .add(matches, in: segment, reader: reader, to: &top)
    }
    return (top.sorted, keys.isEmpty || tracksScores ? best : nil)
  }

  func topHits(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let (from, size) = (
      try options.int("from", from: 0) ?? 0, try options.int("size", from: 0) ?? 3
    )
    for target in runner.targets {
      let limit = target.index.settings.int("index.max_inner_result_window", 100)
      guard from + size <= limit else {
        throw .illegalArgument(
          "Top hits result window is too large, the top hits aggregator [\(definition.name)]'s "
            + "from + size must be less than or equal to: [\(limit)] but was [\(from + size)]. "
            + "This limit can be set by changing the [index.max_inner_result_window] index level "
            + "setting.")
      }
    }
    let keys = try SortKey.keys(options.json("sort") ?? [], context).droppingDefault
    let fetch = try FetchOptions(options)
    let writer = try HitWriter(runner, fetch, sortedBy: keys)
    return { (found) throws(SearchError) in
      let (hits, best) = try hits(
        found, by: keys, countMax: from + size, tracksScores: fetch.tracksScores)
      let written = try hits.dropFirst(from).map(writer.write)
      let json: JSON = [
        "total": ["value": .int(found.documentCount), "relation": "eq"],
        "max_score": best.map { .float($0) } ?? .null, "hits": .array(written),
      ]
      return AggregationResult(definition.type, [.init("hits", json)])
    }
  }

  func topMetrics(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let names = try options.required("metrics").list.map { (json) throws(SearchError) in
      try Options.read(json, of: .object("metrics")) { (options) throws(SearchError) in
        try options.requiredText("field")
      }
    }
    let keys = try SortKey.keys(options.required("sort"), context)
    let size = try options.int("size", from: 1) ?? 1
    for limit in runner.targets.map({ $0.index.settings.int("index.top_metrics_max_size", 10) })
    where size > limit {
      throw .illegalArgument(
        "[top_metrics.size] must not be more than [\(limit)] but was [\(size)]. This limit can be "
          + "set by changing the [index.top_metrics_max_size] index level setting.")
    }
    return { (found) throws(SearchError) in
      let top = try hits(found, by: keys, countMax: size).hits.map { hit -> JSON in
        let target = runner.targets[hit.target]
        let sort = zip(keys, hit.sort).map { key, value -> JSON in
          // Dates are shown in the format of their field.
          guard case .field(let name) = key.subject, case .int(let time) = value,
            let field = target.index.mapping.field(name), field.type.isDate
          else { return value.json }
          return DocumentValues.json(of: time, field)
        }
        let segment = target.readers[hit.reader].segment
        let values = names.map {
          JSON.Member($0, DocumentValues.values($0, segment, hit.document).first ?? .null)
        }
        return ["sort": .array(sort), "metrics": .object(values)]
      }
      return AggregationResult(
        definition.type, [.init("top", .array(top))],
        .values { name in
          guard
            let name = name.isEmpty && names.count == 1
              ? names[0] : names.first(where: { $0 == name })
          else { return nil }
          return top.first?["metrics"]?[name]?.double ?? .nan
        })
    }
  }
}
