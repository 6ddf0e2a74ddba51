import EngineAPI
import Storage

extension StreamEngine {
  /// All records of `\view stream.wal`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    try broker.log.itemList(
      of: viewModel(of: "stream.wal", arguments: []), hasSecret: Self.configuresBroker,
      describe: { [broker] _, payload in [Change.summary(of: payload, broker)] })
  }

  /// Some sensitive broker settings, such as `ssl.keystore.key`, are not named like a password.
  private static func configuresBroker(_ payload: [UInt8]) -> Bool {
    guard let changes = try? Change.all(in: payload) else { return true }
    return changes.contains { if case .brokerConfigured = $0 { true } else { false } }
  }
}
