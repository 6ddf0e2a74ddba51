import EngineAPI
import Storage

extension KeyValueEngine {
  /// All records of `\view kv.wal`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    guard let log = store.log, let view = try LogViewModel(self) else { return nil }
    return try log.itemList(of: view) { _, payload in [LogViewModel.summary(payload)] }
  }
}
