import EngineAPI

#if DEBUG
  extension Entry {
    /// Checks the invariants of a collection.
    func checkCollectionInvariants() {
      switch kind {
      case .quickList: QuickList(payload: payload).checkInvariants()
      case .integerSet: IntegerSet(payload: payload).checkInvariants()
      case .packedHash: Listpack(payload: payload).checkInvariants()
      case .tableSet, .tableHash: TableValue(payload: payload).table.pointee.checkInvariants()
      case .expiringHash: ExpiringHash(payload: payload).checkInvariants()
      case .packedSortedSet, .treeSortedSet: checkSortedSetInvariants()
      case .stream: checkStreamInvariants()
      default: break
      }
    }

    /// Checks the invariants of a sorted set.
    func checkSortedSetInvariants() {
      precondition(sortedSetCount > 0, "a key holds no empty sorted set")
      if kind == .treeSortedSet {
        let set = TreeSortedSet.at(payload: payload)
        set.pointee.members.checkInvariants()
        set.pointee.scores.checkInvariants()
        precondition(
          set.pointee.members.count == set.pointee.scores.count,
          "the table and the tree hold the same members")
        set.pointee.members.forEach { precondition($0.kind == .score, "members have scores") }
      }
      var last: (member: [UInt8], score: Double)?
      forEachScored { member, score in
        precondition(!score.isNaN, "no score is NaN")
        if let last {
          let isBehind = withWord(last.member) { ScoreTree.compare($0, member) < 0 }
          precondition(
            last.score < score || last.score == score && isBehind, "members ascend")
        }
        last = (member.copied, score)
      }
    }

    /// Checks the invariants of a stream.
    func checkStreamInvariants() { Stream.at(payload: payload).pointee.checkInvariants() }
  }
#endif
