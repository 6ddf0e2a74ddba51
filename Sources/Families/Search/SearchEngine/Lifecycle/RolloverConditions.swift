import EngineAPI

/// The conditions for rolling an index over. Meeting any one of them is enough.
struct RolloverConditions {
  private var age: (text: String, milliseconds: Double)?
  private var documentCount: Int?
  private var size: (text: String, bytes: Int)?

  init(_ json: JSON?) throws(SearchError) {
    try Options.read(json, of: .object("conditions")) { (options) throws(SearchError) in
      if let text = try options.text("max_age") {
        age = (text, try Duration.milliseconds(text, of: "max_age"))
      }
      documentCount = try options.long("max_docs")
      guard let text = try options.text("max_size") else { return }
      guard let bytes = ByteSize.bytes(of: text) else {
        throw SearchError(
          "parse_exception",
          "failed to parse setting [max_size] with value [\(text)] as a size in bytes: unit is "
            + "missing or unrecognized")
      }
      size = (text, bytes)
    }
  }

  /// Evaluates each condition, labeled with its name in responses.
  func met(by index: SearchIndex, now: Int64) -> [(name: String, isMet: Bool)] {
    let ageMilliseconds = Double(now - index.creationMilliseconds)
    return [
      age.map { ("[max_age: \($0.text)]", ageMilliseconds >= $0.milliseconds) },
      documentCount.map { ("[max_docs: \($0)]", index.documentCount >= $0) },
      size.map {
        (
          "[max_size: \($0.text)]",
          index.readers.reduce(0) { $0 + $1.segment.sizeBytes } >= $0.bytes
        )
      },
    ].compactMap { $0 }
  }
}
