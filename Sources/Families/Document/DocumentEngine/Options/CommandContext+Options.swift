import EngineAPI

extension CommandContext {
  /// Reads the options of a stage or an operator, leniently inside a stored definition.
  func readOptions<Result>(
    _ value: BSONValue, of owner: String, errors: Options.Errors = .standard,
    _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    try Options.read(
      value: value, of: owner, errors: errors, isStored: parsesStoredDefinition, body)
  }

  /// Throws an error for input that earlier releases accepted, except inside a stored definition.
  func refuseUnlessStored(_ error: EngineError) throws(EngineError) {
    if !parsesStoredDefinition { throw error }
  }
}

extension Options {
  /// Reads an array whose elements are all strings.
  func strings(_ name: String) throws(EngineError) -> [String]? {
    guard let elements = try array(name) else { return nil }
    if !isStored, let index = elements.firstIndex(where: { $0.text == nil }) {
      throw errors.wrongType(
        owner, "\(name).\(index)", elements[index].type, expected: "string", nil)
    }
    return elements.compactMap(\.text)
  }
}
