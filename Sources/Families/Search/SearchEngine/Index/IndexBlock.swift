import EngineAPI

/// A setting under `index.blocks` that forbids some kinds of request.
enum IndexBlock: String, CaseIterable {
  case readOnly = "read_only", read, write, metadata
  case readOnlyAllowDelete = "read_only_allow_delete"

  enum Access { case read, write, readMetadata, writeMetadata, deleteIndex }

  var setting: String { "index.blocks." + rawValue }

  fileprivate func forbids(_ access: Access) -> Bool {
    switch self {
    case .readOnly: access != .read && access != .readMetadata
    case .read: access == .read
    case .write: access == .write
    case .metadata: access != .read && access != .write
    case .readOnlyAllowDelete: access == .write || access == .writeMetadata
    }
  }

  fileprivate var description: String {
    switch self {
    case .readOnly: "FORBIDDEN/5/index read-only (api)"
    case .read: "FORBIDDEN/7/index read (api)"
    case .write: "FORBIDDEN/8/index write (api)"
    case .metadata: "FORBIDDEN/9/index metadata (api)"
    case .readOnlyAllowDelete:
      "TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has "
        + "read-only-allow-delete block"
    }
  }
}

extension SearchIndex {
  /// - Throws: `cluster_block_exception` if a block forbids the access.
  func checkBlocks(for access: IndexBlock.Access) throws(SearchError) {
    guard !blocks.isEmpty else { return }
    let found = blocks.filter { $0.forbids(access) }
    guard !found.isEmpty else { return }
    throw SearchError(
      "cluster_block_exception",
      "index [\(name)] blocked by: [\(found.map(\.description).joined(separator: ", "))];",
      status: found == [.readOnlyAllowDelete] ? 429 : 403)
  }
}
