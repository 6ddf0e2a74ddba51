import EngineAPI

/// What an index must be like for the next one to take its place; one condition is enough.
enum RolloverConditions {
  private static let names = ["max_age", "max_docs", "max_size"]

  static func check(_ json: JSON) throws(SearchFault) {
    for condition in json.members {
      let text = condition.value.text ?? ""
      switch condition.name {
      case "max_age": _ = try Duration.milliseconds(text, of: "max_age")
      case "max_docs": _ = try json.count("max_docs", 1, from: 1)
      case "max_size":
        guard ByteSize.bytes(of: text) != nil else {
          throw SearchFault(
            "parse_exception",
            "failed to parse setting [max_size] with value [\(text)] as a size in bytes: unit is "
              + "missing or unrecognized")
        }
      default:
        let nearest = NearestName.find(condition.name, among: names)
        throw SearchFault(
          "x_content_parse_exception",
          "[conditions] unknown field [\(condition.name)]"
            + (nearest.map { " did you mean [\($0)]?" } ?? ""))
      }
    }
  }

  /// Each as answers name it.
  static func met(_ json: JSON, by index: SearchIndex, now: Int64) -> [(name: String, isMet: Bool)]
  {
    json.members.map { condition in
      let text = condition.value.text ?? ""
      let isMet =
        switch condition.name {
        case "max_age":
          Double(now - index.creationMilliseconds) >= Duration.milliseconds(text) ?? .infinity
        case "max_docs": index.documentCount >= condition.value.int ?? .max
        default:
          index.readers.reduce(0) { $0 + $1.segment.sizeBytes } >= ByteSize.bytes(of: text) ?? .max
        }
      return ("[\(condition.name): \(text)]", isMet)
    }
  }
}
