import EngineAPI
import Storage

extension DocumentEngine {
  /// All records of `\view doc.journal`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    guard let wal, let view = try JournalViewModel(self) else { return nil }
    return try wal.itemList(of: view) { _, payload in [JournalViewModel.summary(payload)] }
  }
}
