/// The commands of Cassandra's `nodetool` that Loupe refuses.
extension NodetoolVerb {
  /// Explains a command that Cassandra has; nil for any other name.
  static func refusal(of name: String) -> (message: String, hint: String)? {
    let hint = replacement(of: name) ?? "`nodetool help` lists the commands that Loupe has."
    if newer.split(whereSeparator: \.isWhitespace).contains(name[...]) {
      return ("nodetool \(name) is a command of Cassandra 4.1 or later; Loupe follows 4.0", hint)
    }
    guard missing.split(whereSeparator: \.isWhitespace).contains(name[...]) else { return nil }
    return ("nodetool \(name) is a Cassandra command that Loupe does not implement", hint)
  }

  private static func replacement(of name: String) -> String? {
    switch name {
    case "decommission", "removenode": "`\\leave NODE` removes a node."
    case "bootstrap", "join": "`\\join` adds a node."
    case "stopdaemon": "In a cluster, it shuts a node down."
    case "describering": "`nodetool ring` and `nodetool getendpoints` show tokens and replicas."
    case "gossipinfo", "failuredetector": "`nodetool status` shows which nodes this node sees."
    case "tpstats", "gcstats": "Loupe has no thread pools and no garbage collector."
    case "proxyhistograms": "`TRACING ON` shows the steps of each statement."
    case "garbagecollect": "`nodetool compact` removes deleted data."
    case "drain": "`nodetool flush` writes the memtables. In a cluster, drain shuts a node down."
    case "disableautocompaction", "enableautocompaction", "statusautocompaction":
      "Use the compaction option 'enabled' of ALTER TABLE."
    case "getcompactionthreshold", "setcompactionthreshold":
      "Use the compaction options 'min_threshold' and 'max_threshold' of the table."
    default: nil
    }
  }

  private static let missing = """
    assassinate bootstrap clearsnapshot clientstats decommission describering disableauditlog
    disableautocompaction disablebackup disablebinary disablefullquerylog disablegossip
    disablehandoff disablehintsfordc disableoldprotocolversions drain enableauditlog
    enableautocompaction enablebackup enablebinary enablefullquerylog enablegossip enablehandoff
    enablehintsfordc enableoldprotocolversions failuredetector garbagecollect gcstats
    getbatchlogreplaythrottle getcompactionthreshold getcompactionthroughput getconcurrency
    getconcurrentcompactors getconcurrentviewbuilders getfullquerylog getinterdcstreamthroughput
    getlogginglevels getmaxhintwindow getseeds getsnapshotthrottle getstreamthroughput gettimeout
    gettraceprobability gossipinfo handoffwindow import invalidatecountercache invalidatekeycache
    invalidaterowcache join listsnapshots move netstats pausehandoff profileload proxyhistograms
    rangekeysample rebuild rebuild_index refresh refreshsizeestimates reloadlocalschema reloadseeds
    reloadssl reloadtriggers relocatesstables removenode repair_admin replaybatchlog
    resetfullquerylog resetlocalschema resumehandoff scrub setbatchlogreplaythrottle
    setcachecapacity setcachekeystosave setcompactionthreshold setcompactionthroughput
    setconcurrency setconcurrentcompactors setconcurrentviewbuilders sethintedhandoffthrottlekb
    setinterdcstreamthroughput setlogginglevel setmaxhintwindow setsnapshotthrottle
    setstreamthroughput settimeout settraceprobability sjk snapshot statusautocompaction
    statusbackup statusbinary statusgossip statushandoff stop stopdaemon toppartitions tpstats
    truncatehints upgradesstables verify viewbuildstatus
    """

  private static let newer = """
    checktokenmetadata cidrfilteringstats cms datapaths dropcidrgroup forcecompact getauditlog
    getauthcacheconfig getcidrgroupsofip getcolumnindexsize getdefaultrf getguardrailsconfig
    invalidatecidrpermissionscache invalidatecredentialscache invalidatejmxpermissionscache
    invalidatenetworkpermissionscache invalidatepermissionscache invalidaterolescache
    listcidrgroups listpendinghints recompress_sstables reloadcidrgroupscache setauthcacheconfig
    setcolumnindexsize setdefaultrf setguardrailsconfig updatecidrgroup
    """
}
