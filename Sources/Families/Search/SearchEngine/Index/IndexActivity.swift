import EngineAPI

/// Changes that a catalog's indices report to it, so that a request need not examine all of them.
final class IndexActivity {
  /// The indices whose refresh time may have changed since the catalog last read it.
  var changedNames: [String] = []
  /// Counts the refreshes and merges of all indices.
  var segmentChangeCount = 0
  /// Set only while a view is open.
  var itemRecorder: ItemRecorder?
}
