import EngineAPI

extension FamilyNames {
  /// The error for any use of the family in a build that omits it.
  var omissionError: EngineError {
    EngineError(
      "unsupported", .unsupported, "the \(name) family is not in this build",
      hint: "Add \(name) to FAMILIES, or use `make run` without FAMILIES.")
  }

  /// A family that has these names and fails to open with ``omissionError``.
  var placeholder: Family {
    Family(
      self, system: "not in this build",
      summary: "not in this build", manual: { Manual(pages: []) },
      open: { (_) throws(EngineError) in throw omissionError })
  }

  /// Whether an address for `\connect` has one of the family's schemes.
  func matches(address: String) -> Bool {
    schemes.contains(address.prefix { $0 != ":" }.lowercased())
  }
}
