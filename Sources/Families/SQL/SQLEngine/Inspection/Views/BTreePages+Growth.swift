import SQLSyntax

extension BTreePages {
  /// Reports how close the leaf on the path is to splitting. Without a path, it uses the last leaf
  /// shown.
  func growth(among leaves: [BTreeViewModel.Page]) -> BTreeViewModel.Growth {
    let page = leaves.first(where: \.isOnPath) ?? leaves.last
    var growth = BTreeViewModel.Growth(
      leaf: page?.number ?? 1, usedCount: page?.usedCount ?? 0, pageCount: pageCount + 1)
    var ancestry = [tree.root]
    var leafIndex = growth.leaf - (levelStarts.last ?? 0) - 1
    while let node = ancestry.last, !node.isLeaf {
      var next = 0
      while next < node.children.count - 1, leafIndex >= Self.leafCount(below: node.children[next])
      {
        leafIndex -= Self.leafCount(below: node.children[next])
        next += 1
      }
      ancestry.append(node.children[next])
    }
    // The split propagates to each full ancestor, and splitting the root adds a new root.
    let fullCount = ancestry.dropLast().reversed().prefix {
      $0.children.count == tree.capacity.children
    }
    .count
    growth.pageCount += fullCount + (fullCount == ancestry.count - 1 ? 1 : 0)
    guard let leaf = ancestry.last else { return growth }
    growth.heapOnlyCount = leaf.count - growth.usedCount
    growth.fill = fillStatements(leaf)
    return growth
  }

  private static func leafCount(below node: BTreeIndex.Node) -> Int {
    guard let first = node.children.first else { return 1 }
    return first.isLeaf
      ? node.children.count : node.children.reduce(0) { $0 + leafCount(below: $1) }
  }

  /// Builds statements that fill a leaf. Each update of a row inserts its key again, after the
  /// existing entries with that key.
  private func fillStatements(_ leaf: BTreeIndex.Node) -> [String]? {
    let relation = text.relation
    guard relation.kind == .table, relation.triggers.isEmpty,
      !Catalog.isTemporary(relation.schema),
      engine.holders.allSatisfy({ $0.transaction == nil }),
      let heap = engine.database.heaps[relation.heap], !heap.mayDifferInCopies,
      let last = leaf.entries.last,
      let column = relation.liveColumns.first(where: {
        !$0.column.isGenerated && $0.column.identity == nil
      })
    else { return nil }
    let visibility = SQLSession(name: "view", number: 0, engine: engine).visibility()
    var end = tree.root
    while let child = end.children.last { end = child }
    // The new entry must not belong to the next leaf.
    let entry = leaf.entries.first { entry in
      entry.version < heap.versionCount && visibility.sees(heap.version(entry.version))
        && (leaf === end || entry.sameVersion(as: last) != last)
    }
    guard let entry else { return nil }
    let name = Deparser.quoted(column.column.name)
    let table = ProofTable(relation, engine).name
    let change = "UPDATE ONLY \(table) SET \(name) = \(name) WHERE ctid = "
    let ctid = TupleID.text(of: heap.layout.locations[entry.version])
    let newest = "ORDER BY xmin::text::int8 DESC, cmin::text::int8 DESC LIMIT 1"
    let again = change + "(SELECT ctid FROM ONLY \(table) \(newest))"
    switch tree.capacity.entries - leaf.entries.count {
    case 0: return [change + "'\(ctid)'"]
    case 1: return [change + "'\(ctid)'", again]
    case let free:
      return [
        change + "'\(ctid)'",
        "DO $$ BEGIN FOR n IN 2..\(free) LOOP \(again); END LOOP; END $$", again,
      ]
    }
  }
}
