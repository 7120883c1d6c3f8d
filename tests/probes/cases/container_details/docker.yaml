# Recorded from Docker 26.1 and systemd 257, without the unrelated units.
text: |
  store pid=851 software=memcached cgroup=/system.slice/docker-437420b7e9a1703aa7a6599b546892fe71d8621be808c5b40c9fcc7442572d9f.scope
  store pid=313 software=redis cgroup=/system.slice/docker-9739d5f229d0654ef886a1e13cbd3ad5609821c9b0f1e09fd2d96a7953c1f428.scope
  store pid=377 software=redis cgroup=/system.slice/docker-8f304bf4a352c5412ff333efceab67f757072ec60bc6c23d3c03bf101ca428fc.scope
  store pid=443 software=redis cgroup=/system.slice/docker-3ef40504f9f1ebf2ed8c30d4c426fe98ddfef0e90733ac4cd76d66f440816c74.scope
  store pid=507 software=redis cgroup=/system.slice/docker-0992c996d4684edb29ff0c0d63ac9a90d917046196101d1b122a04d248c4d792.scope
  store pid=572 software=redis cgroup=/system.slice/docker-cc81b0f784de320833f8af1a4c9353fcf14109ead380519818e2d34b52d8b5c2.scope
  store pid=656 software=redis cgroup=/system.slice/docker-99fd4d19d1347e03a2bd3ed1f5845f8847abace027ed21e1bb9bc22b13786f3a.scope
  container engine=docker pid=507 parent=484 started=124125 persists=no id=0992c996d4684edb29ff0c0d63ac9a90d917046196101d1b122a04d248c4d792 attached=false name=/conf
  container engine=docker pid=698 parent=675 started=124232 persists= id=24ec8033f810347c7251983487f6af4fefa55f339613fd19a16bfe9cc6624df6 attached=false name=/free
  container engine=docker pid=443 parent=419 started=124077 persists=yes id=3ef40504f9f1ebf2ed8c30d4c426fe98ddfef0e90733ac4cd76d66f440816c74 attached=false name=/plain
  container engine=docker pid=851 parent=811 started=124348 persists= id=437420b7e9a1703aa7a6599b546892fe71d8621be808c5b40c9fcc7442572d9f attached=true name=/cache
  container engine=docker pid=1389 parent=1365 started=124663 persists= id=437621cae35aa3d75f7bd66dcceb27dc9ca67df974ab977990465156a02c9077 attached=true name=/awesome_keldysh
  container engine=docker pid=1254 parent=1228 started=124563 persists= id=5003830db92c97e03c950df015d97bd1b6f1009596227cf9c76e1f38d2e3a656 attached=true project=blog directory=/srv/blog name=/blog-web-1
  container engine=docker pid=377 parent=353 started=124045 persists=yes id=8f304bf4a352c5412ff333efceab67f757072ec60bc6c23d3c03bf101ca428fc attached=false name=/aof
  container engine=docker pid=313 parent=287 started=124009 persists=no id=9739d5f229d0654ef886a1e13cbd3ad5609821c9b0f1e09fd2d96a7953c1f428 attached=false name=/nosave
  container engine=docker pid=636 parent=613 started=124199 persists= id=99fd4d19d1347e03a2bd3ed1f5845f8847abace027ed21e1bb9bc22b13786f3a attached=false name=/shell
  container engine=docker pid=1129 parent=1074 started=124508 persists= id=c913075a8e16cf1ff27472bfde188a8a3f7afaec414a07b2c5155cebdfecf59d attached=true project=shop directory=/srv/shop name=/shop-web-1
  container engine=docker pid=572 parent=547 started=124166 persists=no id=cc81b0f784de320833f8af1a4c9353fcf14109ead380519818e2d34b52d8b5c2 attached=false name=/ram
  client pid=1349 started=124643 cgroup=/system.slice/anon.service program=docker verb=run cwd=/.
  client pid=778 started=124309 cgroup=/system.slice/cache.service program=docker verb=run name=cache cwd=/.
  client pid=886 started=124372 cgroup=/system.slice/shipper.service program=docker verb=logs name=free cwd=/.
  client pid=983 started=124440 cgroup=/system.slice/shop.service program=compose verb=up file=/srv/shop/compose.yaml cwd=/.
  unit manager=system name=cache.service RemainAfterExit=no MainPID=778 KillMode=control-group ActiveState=active InactiveExitTimestampMonotonic=1243102052 RefuseManualStart=no RefuseManualStop=no
  unit manager=system name=anon.service RemainAfterExit=no MainPID=1349 KillMode=control-group ActiveState=active InactiveExitTimestampMonotonic=1246436455 RefuseManualStart=no RefuseManualStop=no
  unit manager=system name=shipper.service RemainAfterExit=no MainPID=886 KillMode=control-group ActiveState=active InactiveExitTimestampMonotonic=1243728826 RefuseManualStart=no RefuseManualStop=no
  unit manager=system name=shop.service RemainAfterExit=no MainPID=983 KillMode=control-group ActiveState=active InactiveExitTimestampMonotonic=1244408463 RefuseManualStart=no RefuseManualStop=no
  unit manager=system name=blog.service RemainAfterExit=yes MainPID=0 cleans_up=yes KillMode=control-group ActiveState=active InactiveExitTimestampMonotonic=1245091399 RefuseManualStart=no RefuseManualStop=no
  stop manager=system unit=blog.service program=compose verb=down cwd=/srv/blog
facts: {unseen: []}
