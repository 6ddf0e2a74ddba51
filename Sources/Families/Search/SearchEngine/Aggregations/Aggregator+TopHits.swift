import EngineAPI

/// The first documents of a bucket in some order.
extension Aggregator {
  /// The documents as hits, in the order of `keys`, or by score if there are none.
  private func hits(_ found: [FoundDocuments], by keys: [SortKey]) throws(SearchFault) -> [Hit] {
    var hits: [Hit] = []
    for part in found {
      let segment = part.reader.segment
      let readers = runner.targets[part.target].readers
      guard let reader = readers.firstIndex(where: { $0.segment === segment }) else { continue }
      let sorters = try keys.map { (key) throws(SearchFault) in try SortReader(key, part.index) }
      let scores = try runner.matches(in: part)
      for document in part.documents {
        // A nested object has the score of its document.
        let score = scores.score(of: segment.roots[Int(document)]) ?? 0
        var hit = Hit(target: part.target, reader: reader, document: document, score: score)
        hit.sort = try sorters.map { (sorter) throws(SearchFault) in
          try sorter.value(segment, document, score: score)
        }
        hits.append(hit)
      }
    }
    return hits.sorted { SearchRunner.isBefore($0, $1, by: keys) }
  }

  func topHits(_ definition: Definition, _ options: Options) throws(SearchFault) -> Computation {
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
    return { (found) throws(SearchFault) in
      let hits = try hits(found, by: keys)
      let written = try hits.dropFirst(from).prefix(size).map(writer.write)
      let best = keys.isEmpty || fetch.tracksScores ? hits.map(\.score).max() : nil
      let json: JSON = [
        "total": ["value": .int(hits.count), "relation": "eq"],
        "max_score": best.map { .float($0) } ?? .null, "hits": .array(written),
      ]
      return AggregationResult(definition.type, [.init("hits", json)])
    }
  }

  func topMetrics(_ definition: Definition, _ options: Options) throws(SearchFault) -> Computation {
    let names = try options.required("metrics").list.map { (json) throws(SearchFault) in
      try Options.read(json, of: .object("metrics")) { (options) throws(SearchFault) in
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
    return { (found) throws(SearchFault) in
      let top = try hits(found, by: keys).prefix(size).map { hit -> JSON in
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
