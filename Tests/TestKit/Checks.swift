import Testing

/// Records an issue with the message `rule` unless `holds` is true.
public func check(
  _ holds: Bool, _ rule: @autoclosure () -> String,
  sourceLocation: SourceLocation = #_sourceLocation
) {
  if !holds { Issue.record(Comment(rawValue: rule()), sourceLocation: sourceLocation) }
}

/// Records an issue that shows both values if they differ.
public func checkEqual<Value: Equatable>(
  _ actual: Value, _ expected: Value, _ what: @autoclosure () -> String,
  sourceLocation: SourceLocation = #_sourceLocation
) {
  check(
    actual == expected, "\(what()): expected \(expected), got \(actual)",
    sourceLocation: sourceLocation)
}
