import EngineAPI
import Storage

extension QueueEngine {
  /// All records of `\view queue.journal`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    guard let log = broker.wal.log, let view = JournalViewModel(self, recordCountMax: 0)
    else { return nil }
    return try log.itemList(of: view) { [broker] _, payload in
      [JournalEntryFormatter.text(of: payload, broker)]
    }
  }
}
