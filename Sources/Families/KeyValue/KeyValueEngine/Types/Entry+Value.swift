extension Entry {
  /// Frees the memory that the payload points to.
  func freeValue(_ heap: Heap) {
    switch kind {
    case .none, .score, .inlineString, .integerString: break
    case .blobString: Blob(payload: payload).free(heap)
    default: freeCollection(heap)
    }
  }

  @inline(__always)
  var isHash: Bool { kind == .packedHash || kind == .tableHash || kind == .expiringHash }

  /// The type name that TYPE returns.
  var typeName: String {
    switch kind {
    case .none, .score, .inlineString, .blobString, .integerString: "string"
    case .quickList: "list"
    case .integerSet, .tableSet: "set"
    case .packedHash, .tableHash, .expiringHash: "hash"
    case .packedSortedSet, .treeSortedSet: "zset"
    case .stream: "stream"
    }
  }

  /// The name that OBJECT ENCODING returns in Redis 7.4. Where Loupe uses a different structure (a
  /// B+tree for `skiplist`), `\view kv.encoding` says so.
  var encodingName: String {
    switch kind {
    case .none, .score, .inlineString: "embstr"
    case .blobString: "raw"
    case .integerString: "int"
    case .quickList: QuickList(payload: payload).isOneListpack ? "listpack" : "quicklist"
    case .integerSet: "intset"
    case .tableSet: TableValue(payload: payload).isListpackInRedis ? "listpack" : "hashtable"
    case .tableHash, .expiringHash:
      TableValue(payload: payload).isListpackInRedis ? "listpackex" : "hashtable"
    case .packedHash, .packedSortedSet: "listpack"
    case .treeSortedSet: "skiplist"
    case .stream: "stream"
    }
  }
}
