import EngineAPI

@testable import Storage

extension LSMTree {
  /// Builds a view of the LSM tree's WAL; nil if the tree's owner manages the log.
  func logViewModel(
    subject: String, countMax: Int = 8, keyText: KeyText? = nil
  ) throws(StorageError) -> LogViewModel? {
    guard let log else { return nil }
    let policy =
      switch options.durability {
      case .everyBatch: "sync=every batch"
      case .group: "sync=group"
      case .none: "sync=none"
      }
    return try log.viewModel(subject: subject, policy: policy, countMax: countMax) {
      BatchReader.summary($0, keyText ?? ByteText.key)
    }
  }
}

extension BatchReader {
  /// A one-line summary of a write batch: its first entry and the number of others.
  static func summary(_ payload: [UInt8], _ write: KeyText) -> String {
    payload.withUnsafeBytes { bytes in
      var batch = BatchReader(bytes)
      var first: String?
      var count = 0
      while let entry = batch.next() {
        first = first ?? "\(entry.kind) \(write(Array(entry.key)))"
        count += 1
      }
      return (first ?? "nothing") + (count > 1 ? " and \(count - 1) more" : "")
    }
  }
}
