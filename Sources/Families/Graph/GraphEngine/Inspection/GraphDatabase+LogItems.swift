import EngineAPI
import Storage

extension GraphDatabase {
  /// All records of `\view cypher.wal`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    try log.itemList(of: viewModel(of: "cypher.wal", arguments: []))
  }
}
