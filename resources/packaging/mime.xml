<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.quorum-lab.trace">
    <comment>Consensus cluster trace</comment>
    <sub-class-of type="application/vnd.sqlite3" />
    <glob pattern="*.qlab" />
    <glob pattern="*.qlab.gz" />
    <icon name="quorum-lab" />
  </mime-type>
</mime-info>
