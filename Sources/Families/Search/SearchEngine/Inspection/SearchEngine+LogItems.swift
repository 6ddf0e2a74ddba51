import EngineAPI
import Storage

extension SearchEngine {
  /// All records of `\view search.translog`; nil if there are none.
  func logItemList() throws(EngineError) -> ItemList? {
    try log.itemList(of: viewModel(of: "search.translog", arguments: []))
  }
}
