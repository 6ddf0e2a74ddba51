import EngineAPI

extension SearchEngine: BrowsableEngine {
  var itemRecorder: ItemRecorder? {
    get { catalog.activity.itemRecorder }
    set { catalog.activity.itemRecorder = newValue }
  }

  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList? {
    switch topic {
    case "search.translog": return try logItemList()
    case "search.documents": return try listedIndex(arguments)?.documentList(now: now)
    case "search.segments": return try listedIndex(arguments)?.segmentList(now: now)
    case "search.refresh":
      let indices = catalog.indices.values.filter(\.hasChanges).sorted { $0.name < $1.name }
      return SearchIndex.changeList(of: indices, now: now)
    case "search.index":
      guard let index = try listedIndex(arguments),
        let field = try field(named: arguments.dropFirst().first, of: index)
      else { return nil }
      let prefix = arguments.count > 2 ? arguments[2] : ""
      guard prefix.isEmpty || field.type.isText || field.type.isKeyword else { return nil }
      let search = lastSearch?.indexUUID == index.uuid ? lastSearch : nil
      return index.termList(of: field, prefix: prefix, search: search, now: now)
    default: return nil
    }
  }

  private func listedIndex(_ arguments: [String]) throws(EngineError) -> SearchIndex? {
    let prefix = SearchIndex.documentCollectionPrefix
    if arguments.isEmpty, let last = itemRecorder?.lastCollection(withPrefix: prefix),
      let index = catalog.indices[String(last.dropFirst(prefix.count))]
    {
      return index
    }
    return try index(named: arguments.first)
  }
}
