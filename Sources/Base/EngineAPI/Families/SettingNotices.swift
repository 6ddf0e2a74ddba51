/// Tells a session, once for each, about the tuning settings that it uses without effect.
public struct SettingNotices: Sendable {
  /// The settings without effect in the last statement.
  public var names: [String] = []
  private var reported: Set<String> = []

  public init() {}

  public static func text(for name: String) -> String {
    "\(name) is stored but has no effect in Loupe"
  }

  /// The notices for the ``names`` that have not been reported yet.
  public mutating func take() -> [String] {
    guard !names.isEmpty else { return [] }
    defer { names = [] }
    return names.filter { reported.insert($0).inserted }.map(Self.text(for:))
  }
}
