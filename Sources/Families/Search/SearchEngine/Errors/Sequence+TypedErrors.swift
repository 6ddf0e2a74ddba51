/// Variants of `filter`, `compactMap` and `contains(where:)` that preserve a typed error.
extension Sequence {
  func typedFilter<Failure: Error>(_ isKept: (Element) throws(Failure) -> Bool) throws(Failure)
    -> [Element]
  {
    var result: [Element] = []
    for element in self where try isKept(element) { result.append(element) }
    return result
  }

  func typedCompactMap<Result, Failure: Error>(
    _ transform: (Element) throws(Failure) -> Result?
  ) throws(Failure) -> [Result] {
    var result: [Result] = []
    for element in self { if let value = try transform(element) { result.append(value) } }
    return result
  }

  func hasAny<Failure: Error>(_ isWanted: (Element) throws(Failure) -> Bool) throws(Failure) -> Bool
  {
    for element in self where try isWanted(element) { return true }
    return false
  }
}
