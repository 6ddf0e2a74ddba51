import EngineAPI
import Workbench

extension GradingSupport {
  static var search: GradingSupport {
    var support = GradingSupport()
    support.rows = { response in
      if case .object(let aggregations)? = response["aggregations"] {
        guard aggregations.count == 1, case .array(let buckets)? = aggregations[0].value["buckets"]
        else {
          return [.object(aggregations.map { .init($0.name, $0.value["value"] ?? $0.value) })]
        }
        return buckets
      }
      if case .array(let hits)? = response["hits"]?["hits"] {
        // With `size: 0`, the count is the answer.
        guard !hits.isEmpty || response["hits"]?["total"]?["value"] == 0 else {
          return [response["hits"]?["total"]?["value"] ?? .null]
        }
        return hits.map { ["_id": $0["_id"] ?? .null] }
      }
      return [response["count"] ?? response["_source"] ?? response]
    }
    return support
  }
}
