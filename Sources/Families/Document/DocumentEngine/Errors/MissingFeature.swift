/// Commands, stages and operators that MongoDB 7.0's community server does not have either.
enum MissingFeature {
  private static let newerNames: Set<String> = [
    "bulkWrite", "setQuerySettings", "removeQuerySettings", "moveCollection", "unshardCollection",
    "abortMoveCollection", "abortUnshardCollection", "autoCompact",
    "transitionToDedicatedConfigServer",
    "transitionFromDedicatedConfigServer", "$querySettings", "$listClusterCatalog", "$rankFusion",
    "$scoreFusion", "$score", "$currentDate", "$createUUID", "$createObjectId", "$sigmoid",
    "$minMaxScaler", "$concatArrays", "$setUnion", "$similarityCosine", "$similarityDotProduct",
    "$similarityEuclidean", "$encStrContains", "$encStrStartsWith", "$encStrEndsWith",
    "$encStrNormalizedEq",
  ]
  private static let atlasNames: Set<String> = [
    "createSearchIndexes", "updateSearchIndex", "dropSearchIndex", "listSearchIndexes",
    "$listSearchIndexes", "$queryStats", "$source", "$emit", "$validate", "$tumblingWindow",
    "$hoppingWindow", "$sql",
  ]

  /// A sentence to append to the error for an unknown name; empty for any other name.
  static func remark(about name: String) -> String {
    if atlasNames.contains(name) {
      return ". It needs MongoDB Atlas, which Loupe does not implement."
    }
    return newerNames.contains(name) ? ". It needs MongoDB 8, and Loupe implements 7.0." : ""
  }
}
