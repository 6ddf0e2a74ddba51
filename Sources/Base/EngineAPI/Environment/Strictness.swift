/// Handles requests that the real system refuses, but that a release of Loupe accepted.
///
/// In strict mode, the request fails with the real system's error. Otherwise it runs, and the error
/// becomes a warning. Recovery is never strict, because stored data must always open.
public final class Strictness {
  /// The most warnings that are kept until they are taken.
  private static let warningCountMax = 16

  public var isOn = false
  private var tolerated: [EngineError] = []

  public init() {}

  /// Throws the real system's error in strict mode, and otherwise records it for a warning.
  public func refuse(_ error: EngineError) throws(EngineError) {
    if isOn { throw error }
    warn(of: error)
  }

  /// Records an error that the real system would have raised.
  public func warn(of error: EngineError) {
    guard tolerated.count < Self.warningCountMax,
      !tolerated.contains(where: { $0.code == error.code && $0.message == error.message })
    else { return }
    tolerated.append(error)
  }

  public var hasWarnings: Bool { !tolerated.isEmpty }

  /// Removes and returns the warnings. An engine whose protocol carries warnings takes them at the
  /// end of a statement, and the host takes the others.
  /// - Parameter system: the name of the real system, such as `PostgreSQL`.
  public func takeWarnings(system: String) -> [Notice] {
    guard hasWarnings else { return [] }
    defer { tolerated = [] }
    return tolerated.map {
      .warning(
        "\(system) fails here with \($0.code): \($0.message)",
        hint: "To fail in the same way, use \\set STRICT on or LOUPE_STRICT=1.")
    }
  }
}
